public class Cell {
    int value = 1;
}
