package heapsumlaws;

/** An object in two places of a call ends as the one of two equal copies that the call changes. */
public final class AliasLaw {
  /** A call that changes both copies has no right result for one object. */
  public static boolean holds(boolean keepsFirst, boolean keepsSecond, boolean endsAsFirst, boolean endsAsSecond) {
    return keepsFirst & endsAsSecond | keepsSecond & endsAsFirst | !(keepsFirst | keepsSecond);
  }

  /** Returns whether the call changed just one copy. */
  public static boolean check(LawState aliased, LawState first, LawState second, LawState untouched) {
    boolean keepsFirst = first.isLike(untouched), keepsSecond = second.isLike(untouched);
    if (!holds(keepsFirst, keepsSecond, aliased.isLike(first), aliased.isLike(second)))
      throw new BrokenLaw("with the alias, %s", aliased.differenceFrom(keepsFirst ? second : first));
    return keepsFirst != keepsSecond;
  }
}
