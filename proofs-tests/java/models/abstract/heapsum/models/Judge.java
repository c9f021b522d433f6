// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Usage: {@code Judge SEQUENCES [FIRST_SEED]}. Holds the abstract models to this JVM's classes, and prints faults. */
public final class Judge {
  private static final List<List<Class<?>>> FAMILIES = List.of(
      List.of(StringBuilderModel.class),
      List.of(StringJoinerModel.class),
      List.of(ArrayListModel.class),
      List.of(LinkedListModel.class),
      List.of(ArrayDequeModel.class),
      List.of(TreeMapModel.class),
      List.of(HashMapModel.class),
      List.of(LinkedHashMapModel.class),
      List.of(HashSetModel.class, LinkedHashSetModel.class),
      Catalog.PUBLIC.stream().filter(model -> model != StringModel.class).toList());

  private final Sequence.Coverage coverage = new Sequence.Coverage();

  private Judge() {}

  /** Returns the first fault of the method tables or of the sequences that use the model, for SeededFaults. */
  public static Optional<String> firstFault(String model, int sequences) {
    List<List<Class<?>>> families = FAMILIES.stream()
        .filter(family -> family.stream().anyMatch(type -> type.getSimpleName().equals(model))).toList();
    if (families.isEmpty()) return Functions.faults().stream().findFirst();
    return MethodTables.faults().stream().findFirst().or(() -> new Judge().sequenceFault(families, sequences, 0));
  }

  private Optional<String> sequenceFault(List<List<Class<?>>> families, int sequences, int firstSeed) {
    for (int seed = firstSeed; seed < firstSeed + sequences; seed++) {
      Optional<String> fault = new Sequence(families.get(seed % families.size()), coverage).fault(seed);
      if (fault.isPresent()) return Optional.of("the sequence with seed " + seed + " differs:\n" + fault.get());
    }
    return Optional.empty();
  }

  /** Each public member of a model needs a call that agrees, or must be one that only refuses. */
  private List<String> untested() {
    List<Executable> all = new ArrayList<>();
    for (Class<?> model : Catalog.all()) {
      all.addAll(Catalog.declaredBy(model));
      all.addAll(List.of(model.getConstructors()));
    }
    all.removeAll(coverage.agreed);
    all.removeAll(coverage.unmodelled);
    return all.stream().map(member -> "no sequence tests " + member).toList();
  }

  public static void main(String[] words) {
    Judge judge = new Judge();
    List<String> faults = new ArrayList<>(MethodTables.faults());
    faults.addAll(Functions.faults());
    judge.sequenceFault(FAMILIES, Integer.parseInt(words[0]), words.length > 1 ? Integer.parseInt(words[1]) : 0)
        .ifPresentOrElse(faults::add, () -> faults.addAll(judge.untested()));
    faults.forEach(System.out::println);
    long members = judge.coverage.agreed.stream().filter(m -> Catalog.isModel(m.getDeclaringClass())).count();
    System.out.printf("%d steps on %d members agree, %d steps were taken back, %d faults%n", judge.coverage.stepsKept,
        members, judge.coverage.stepsTakenBack, faults.size());
    System.exit(faults.isEmpty() ? 0 : 1);
  }
}
