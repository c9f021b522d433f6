package gov.nasa.jpf.symbc;

/** Stands in for the annotation of that name where the class path has none. It has no effect. */
public @interface Preconditions {
  String value();
}
