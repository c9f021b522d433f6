package heapsumlaws;

/** Calls on a copy leave the original unchanged. */
public final class CopyLaw {
  /** `untouched` was built by the same calls as the original. */
  public static boolean check(LawState original, LawState untouched) {
    if (!original.isLike(untouched)) throw new BrokenLaw("in the original, %s", original.differenceFrom(untouched));
    return true;
  }
}
