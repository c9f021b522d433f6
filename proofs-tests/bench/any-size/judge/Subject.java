// SPDX-License-Identifier: Apache-2.0
/** A tree under judgement. tools/testing/any_size_judge.py generates an implementation for each mutant. */
public interface Subject {
  /** Overwrites every field of the tree and of its nodes with those of the input. */
  void load(Input input);

  boolean valid();

  boolean takesKey();

  void call(int key);
}
