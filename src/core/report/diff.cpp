// SPDX-License-Identifier: Apache-2.0
// A comparison of two policies in words and in JSON.
#include <heapsum/report/diff.hpp>

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>

#include <heapsum/report/describe/naming.hpp>
#include <heapsum/report/text/text_layout.hpp>
#include "describe/conditions.hpp"
#include "describe/outline.hpp"

namespace heapsum::report {

namespace {

using Json = nlohmann::json;
using semantics::Event;

std::string line(const Decision& d) {
  return fmt::format("{}  {} is {}  {}", shown(d.where), word(d.kind),
                     !d.method.empty() ? d.method
                     : d.result        ? "true"
                                       : "false",
                     d.where.text);
}

std::string bounds(const Options& options) {
  std::string text = options.invariant.empty() ? "" : ", invariant by " + options.invariant;
  if (options.k) text += fmt::format(", k {}", *options.k);
  if (options.unwind) text += fmt::format(", unwind {}", *options.unwind);
  if (options.max_array_length) text += fmt::format(", arrays to {}", *options.max_array_length);
  if (options.max_string_length) text += fmt::format(", strings to {}", *options.max_string_length);
  for (const auto& [name, count] : options.scope)
    text += fmt::format(", at most {} {}", count, name);
  for (const std::string& assumption : assumptions(options)) text += ", " + assumption;
  return text;
}

std::string sides_text(const auto& f) {
  return fmt::format("{}{}{}{}",
                     f.certified ? "certificate of the summary" : f.left + " and " + f.right,
                     f.has_published_rule ? " with the published rule" : "", bounds(f.options),
                     f.sets.empty() || f.has_published_rule ? "" : "\nlocation sets: " + f.sets);
}

const char* conclusion(const std::string& verdict) {
  if (verdict == kRelated) return "the two policies agree at every step";
  if (verdict == kRelatedWithinBounds)
    return "within the accepted bounds, the two policies agree at every step";
  if (verdict == kRelatedOnSamples)
    return "related on samples: on these paths, the two policies agree at every step";
  return verdict == kDisagreement ? "they disagree"
                                  : "no disagreement, but not everything was compared";
}

std::string samples_text(const SampledPaths& s) {
  return fmt::format("{} in {} {}, to depth {}; {} at the bound, {} given up",
                     counted(s.paths, "sampled path"), counted(s.flows, "flow"),
                     s.paths == 1 ? "agrees" : "agree", s.depth, s.at_bound, s.given_up);
}

Json json_of(const SampledPaths& s) {
  return {{"seed", s.seed},         {"paths", s.paths},       {"flows", s.flows},
          {"at_bound", s.at_bound}, {"given_up", s.given_up}, {"depth", s.depth},
          {"work", s.work}};
}

std::string certified_text(const CertifiedPaths& c) {
  return fmt::format("{} checked: Z3 proved {}, and the concrete machine followed {}",
                     counted(c.paths, "path"), counted(c.refuted, "claim"),
                     counted(c.witnesses, "witness", "witnesses"));
}

void write_covered_rules(const RandomDiffFindings& f, std::ostream& out) {
  std::size_t covered = 0;
  for (const auto& [rule, count] : f.rules) covered += count > 0 ? 1 : 0;
  fmt::print(out, "  the programs covered {} of {} rules, which --format json lists\n", covered,
             f.rules.size());
}

void write_disagreement(const DiffFindings& f, std::ostream& out) {
  const DiffFindings::Disagreement& d = *f.disagreement;
  if (d.derivations.empty()) {
    fmt::print(out, "disagreement: {}\n  where  {}\n\n", d.what, d.parting.where);
  } else {
    const std::size_t width = std::max({f.left.size(), f.right.size(), std::size_t{5}});
    fmt::print(out, "disagreement after {}: {}\n", counted(d.steps, "step"), d.what);
    fmt::print(out, "  {:<{}}  {}\n", "where", width, d.parting.where);
    fmt::print(out, "  {:<{}}  {}\n", f.left, width, d.parting.left);
    fmt::print(out, "  {:<{}}  {}\n\n", f.right, width, d.parting.right);
  }
  for (const Derivation& derivation : d.derivations) {
    fmt::print(out, "{} got there by\n", derivation.policy);
    for (const std::string& event : derivation.events) fmt::print(out, "  {}\n", event);
    fmt::print(out, "{}\n", derivation.events.empty() ? "  no decision\n" : "");
  }
  if (d.heap) fmt::print(out, "a counterexample\n  {}\n\n", to_json(*d.heap));
}

void write_ends(const DiffFindings& f, std::ostream& out) {
  fmt::print(out, "{} of {} of {} {} one of {} of the unfolding, with the same flow and result\n",
             grouped(f.pairs), counted(f.left_ended, "valid path"), f.left,
             f.pairs == 1 ? "takes" : "take", counted(f.right_ended, "path"));
  for (const std::string& reason : f.reasons) fmt::print(out, "  {}\n", reason);
  if (!f.to_accept.empty())
    fmt::print(out, "  hint: with --accept {}, the two are related within these bounds\n",
               f.to_accept);
  const char* agreement =
      f.verdict == kRelated ? "the two have the same flows and results"
                            : "within the accepted bounds, the two have the same flows and results";
  fmt::print(out, "{}\n", is_related(f.verdict) ? agreement : conclusion(f.verdict));
}

void write_certified(const DiffFindings& f, const CertifiedPaths& counts, std::ostream& out) {
  out << certified_text(counts) << '\n';
  for (const std::string& reason : f.reasons) fmt::print(out, "  {}\n", reason);
  if (!f.to_accept.empty())
    fmt::print(out, "  hint: with --accept {}, the summary is certified up to these cuts\n",
               f.to_accept);
  if (f.disagreement) {
    out << "the summary is not exact\n";
    return;
  }
  const std::uint64_t without_result = counts.cut + counts.excluded + counts.unsupported;
  const std::string others = fmt::format("{} cut, {} excluded, {} unsupported", grouped(counts.cut),
                                         grouped(counts.excluded), grouped(counts.unsupported));
  if (f.verdict != kCertified) {
    fmt::print(out, "inconclusive: no disagreement, but not everything was checked{}\n",
               without_result > 0 ? "; paths: " + others : "");
    return;
  }
  out << "  trusted: Z3, the front end, and the certifier with its reference interpreter\n"
         "certified: each input within the bounds takes one path";
  if (without_result == 0)
    out << ", which has its result and final heap\n";
  else
    fmt::print(out, ": {} with its result and final heap, {}\n",
               grouped(counts.paths - without_result), others);
}

Json json_of(const DiffFindings::Disagreement& d) {
  Json json{{"what", d.what},         {"steps", d.steps},         {"where", d.parting.where},
            {"left", d.parting.left}, {"right", d.parting.right}, {"derivations", Json::array()}};
  for (const Derivation& derivation : d.derivations)
    json["derivations"].push_back({{"policy", derivation.policy}, {"events", derivation.events}});
  if (d.heap) json["heap"] = Json::parse(to_json(*d.heap));
  return json;
}

/// The keys that one program and a series have in common.
Json common_json(const auto& f) {
  const Options& o = f.options;
  Json options{
      {"scope", o.scope}, {"symbolic_null", o.symbolic_null}, {"symbolic_alias", o.symbolic_alias}};
  if (!o.assumed.empty()) options["assumed"] = o.assumed;
  if (o.k) options["k"] = *o.k;
  if (o.max_array_length) options["max_array_length"] = *o.max_array_length;
  if (o.unwind) options["unwind"] = *o.unwind;
  if (!f.sets.empty()) options["sets"] = f.sets;
  if (f.has_published_rule) options["published_rule"] = true;
  Json json{{"schema_version", 1}, {"left", f.left},       {"right", f.right},
            {"options", options},  {"verdict", f.verdict}, {"reasons", f.reasons},
            {"pairs", f.pairs}};
  if (const auto& c = f.certified)
    json["certificate"] = {{"paths", c->paths},
                           {"witnesses", c->witnesses},
                           {"refuted", c->refuted},
                           {"open", c->open},
                           {"cut", c->cut},
                           {"excluded", c->excluded},
                           {"unsupported", c->unsupported}};
  return json;
}

Json json_of(const DiffFindings& f) {
  Json json = common_json(f);
  json.update({{"file", f.file},
               {"entry", f.entry},
               {"left_ended", f.left_ended},
               {"right_ended", f.right_ended},
               {"came_back", f.came_back}});
  if (f.related_k) json["related_k"] = *f.related_k;
  if (f.sampled) json["sampled"] = json_of(*f.sampled);
  if (f.disagreement) json["disagreement"] = json_of(*f.disagreement);
  return json;
}

void write_indented(const Json& json, std::ostream& out) {
  out << json.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
}

/// The events of a state that need not have ended.
Derivation derivation(const syntax::Program& program, const guard::Terms& terms,
                      const std::string& policy, const semantics::Config& state) {
  const std::vector<Event> events = state.history.events();
  DescribedPlaces places(std::make_shared<const FrontEnd>(program));
  const Naming naming(places.source(), terms, state);
  const std::vector<Decision> decided = decisions(places, naming, events);
  const std::vector<std::string> said = conditions(naming, events);
  Derivation made{policy, {}};
  auto condition = said.begin();
  auto decision = decided.begin();
  for (const Event& e : events) {
    std::string text = !is_decision(e) ? "read  " : line(*decision++);
    if (const std::string& own = *condition++; !own.empty())
      text += fmt::format("{}{}", !is_decision(e) ? "" : "  when ", own);
    made.events.push_back(std::move(text));
  }
  for (const auto& [name, meaning] : naming.definitions())
    made.events.push_back(fmt::format("where {} = {}", name, meaning));
  return made;
}

}  // namespace

DiffFindings::Disagreement describe(const syntax::Program& program, const bisim::Disagreement& d,
                                    const DiffSide& left, const DiffSide& right) {
  using Kind = bisim::Disagreement::Kind;
  DiffFindings::Disagreement told{.steps = d.steps, .parting = d.parting};
  switch (d.kind) {
    case Kind::parted: told.what = "their states part"; break;
    case Kind::left_alone: told.what = right.name + " has no such step"; break;
    case Kind::right_alone: told.what = left.name + " has no such step"; break;
  }
  if (d.left) told.derivations.push_back(derivation(program, left.terms, left.name, *d.left));
  if (d.right) told.derivations.push_back(derivation(program, right.terms, right.name, *d.right));
  return told;
}

std::string bounds_of_diff(const Options& options) {
  const std::string text = bounds(options);
  return options.k ? text.substr(2) : "k none" + text;
}

void write_text(const DiffFindings& f, std::ostream& out) {
  fmt::print(out, "{} in {}\n{}\n\n", f.entry, f.file, sides_text(f));
  if (f.disagreement) write_disagreement(f, out);
  if (f.certified) return write_certified(f, *f.certified, out);
  if (f.compares_ends) return write_ends(f, out);
  fmt::print(out, "{} related, to the end of {} of {} and {} of {}\n",
             counted(f.pairs, "pair") + (f.pairs == 1 ? " of states is" : " of states are"),
             counted(f.left_ended, "path"), f.left, f.right_ended, f.right);
  if (f.came_back > 0)
    fmt::print(out, "  {} for ever: {} to where it was\n",
               f.came_back == 1 ? "1 path goes on" : fmt::format("{} paths go on", f.came_back),
               f.came_back == 1 ? "it comes back" : "each comes back");
  for (const std::string& reason : f.reasons) fmt::print(out, "  {}\n", reason);
  if (f.related_k && f.verdict == kNotAllCompared)
    fmt::print(out, "the policies are related at k {}, up to where paths are cut\n", *f.related_k);
  if (f.sampled && f.disagreement) {
    fmt::print(out, "found on a sampled path of seed {}\n", f.sampled->seed);
  } else if (f.sampled) {
    fmt::print(out, "{}{}\n", f.options.k ? fmt::format("at k {}, ", *f.options.k) : "",
               samples_text(*f.sampled));
  }
  if (!f.to_accept.empty())
    fmt::print(out, "  hint: with --accept {}, the policies are related within these bounds\n",
               f.to_accept);
  fmt::print(out, "{}\n", conclusion(f.disagreement ? kDisagreement : f.verdict));
}

void write_json(const DiffFindings& f, std::ostream& out) { write_indented(json_of(f), out); }

void write_text(const RandomDiffFindings& f, std::ostream& out) {
  fmt::print(out, "{} of seed {}\n{}\n\n", counted(f.wanted, "random program"), f.seed,
             sides_text(f));
  if (const auto& found = f.counterexample) {
    fmt::print(out, "program {}, shrunk to {}\n\n{}\n", found->number, found->findings.file,
               found->program);
    write_disagreement(found->findings, out);
  }
  if (f.certified)
    fmt::print(out, "{} certified\n  {}\n", counted(f.related, "program is", "programs are"),
               certified_text(*f.certified));
  else
    fmt::print(out, "{} related {}; {} of states compared\n",
               counted(f.related, "program is", "programs are"),
               f.has_only_samples ? "on samples" : "within the bounds", counted(f.pairs, "pair"));
  if (f.sampled.work > 0) fmt::print(out, "  {}\n", samples_text(f.sampled));
  if (f.discarded > 0)
    fmt::print(out, "  {} compared only in part, and discarded (--max-work {} each)\n",
               counted(f.discarded, "more was", "more were"), f.options.max_work.value_or(0));
  write_covered_rules(f, out);
  for (const std::string& reason : f.reasons) fmt::print(out, "  {}\n", reason);
  fmt::print(out, "{}\n", is_related(f.verdict) ? "no disagreement" : conclusion(f.verdict));
}

void write_json(const RandomDiffFindings& f, std::ostream& out) {
  Json json = common_json(f);
  json["options"]["max_work"] = f.options.max_work.value_or(0);
  json.update({{"seed", f.seed},
               {"programs", f.wanted},
               {"related", f.related},
               {"discarded", f.discarded},
               {"sampled", json_of(f.sampled)},
               {"rules", f.rules}});
  if (const auto& found = f.counterexample)
    json.update({{"number", found->number},
                 {"program", found->program},
                 {"file", found->findings.file},
                 {"disagreement", json_of(*found->findings.disagreement)}});
  write_indented(json, out);
}

}  // namespace heapsum::report
