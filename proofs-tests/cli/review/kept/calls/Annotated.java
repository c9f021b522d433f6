// SPDX-License-Identifier: Apache-2.0
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** An annotation says that the name is not null. */
public class Annotated {
  @Target(ElementType.PARAMETER)
  @interface NonNull {}

  private String name = "";

  public void rename(@NonNull String name) { this.name = name; }

  public boolean repOK() { return name != null; }
}
