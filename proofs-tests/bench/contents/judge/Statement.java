// SPDX-License-Identifier: Apache-2.0
/** The meaning of a sentence that follows "+ contents". C is the collection of the JDK that holds the contents. */
interface Statement<C> {
  static Statement<?> read(String sentence) {
    return sentence.contains(SequenceStatement.LAYOUT) ? new SequenceStatement(sentence) : new TreeStatement(sentence);
  }

  /** Reads the fields of the container. It calls none of its methods. */
  C contentsOf(Object container);

  Expected expected(Call<C> call);
}
