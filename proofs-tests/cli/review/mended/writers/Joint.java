// SPDX-License-Identifier: Apache-2.0
/** A second class of this file writes the part. */
public class Joint {
    private final Pin pin = new Pin();

    public Pin pin() {
        return pin;
    }

    boolean repOK() {
        return pin != null && pin.value > 0;
    }
}

class Pin {
    int value = 1;
}

class Puller {
    static void pull(Pin pin) {
        if (pin != null) {
            pin.value = 0;
        }
    }
}
