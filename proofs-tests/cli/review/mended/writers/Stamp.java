public class Stamp {
    int value = 1;
}
