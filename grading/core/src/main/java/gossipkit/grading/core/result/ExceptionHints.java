package gossipkit.grading.core.result;

import java.util.List;

/** The hints that a learner gets about the usual causes of common exceptions. */
final class ExceptionHints {

    private ExceptionHints() {}

    /** Three ever plainer hints for the exception with that simple name; none if it has no usual cause. */
    static List<String> of(String exception) {
        return switch (exception) {
            case "ConcurrentModificationException" ->
                List.of(
                        "Does your code add to or remove from a collection while a loop or a stream goes through it?",
                        "The change may be in a method that the loop calls. keySet(), values() and subList() are views, not copies.",
                        "Loop over a copy, use removeIf, or collect the changes and apply them after the loop.");
            case "NullPointerException" ->
                List.of(
                        "Which value is null at that line, and where should it have been set?",
                        "Map.get returns null for a missing key. A field or an array element is null until you assign it.",
                        "Handle the missing value before you use it. Unboxing null to an int or a long throws too.");
            case "IndexOutOfBoundsException", "ArrayIndexOutOfBoundsException", "StringIndexOutOfBoundsException" ->
                List.of(
                        "Which index does that line use, and how many elements are there at that moment?",
                        "Try an empty input, a single element and the last element. indexOf and % can give a negative number.",
                        "An index runs from 0 to size - 1. The end of a subList or a substring is at most the size.");
            case "NoSuchElementException", "EmptyStackException" ->
                List.of(
                        "Can the collection, iterator or Optional at that line be empty?",
                        "Follow the run: was the element never added, or has an earlier call removed it?",
                        "Handle the empty case first. Call next() only once for each hasNext().");
            case "UnsupportedOperationException" ->
                List.of(
                        "Does that line change a collection that cannot be changed, or is the method not written yet?",
                        "List.of, Map.of, copyOf and Stream.toList give unmodifiable collections. An argument may be one too.",
                        "Copy a collection before you change it, for example with new ArrayList<>(list).");
            case "ClassCastException" ->
                List.of(
                        "Which type does the value at that line really have?",
                        "A TreeMap, a TreeSet and sorted() cast to Comparable if they have no Comparator.",
                        "Test the type with instanceof before a cast, or pass a Comparator.");
            case "ArithmeticException" ->
                List.of(
                        "Can that line divide by zero, or compute a number that does not fit its type?",
                        "Try an empty collection, zero and the largest value. % divides too, and Duration.toNanos can overflow.",
                        "Handle zero before you divide, and compare with the limit before you add or multiply.");
            case "NumberFormatException" ->
                List.of(
                        "Which text does that line parse, and is it always a number?",
                        "Try an empty text, spaces, letters, and a number that is too large for the type.",
                        "Check the text before you parse it, and decide what your method does with other texts.");
            case "StackOverflowError" ->
                List.of(
                        "Which of your methods calls itself, directly or through another one?",
                        "Check that each recursion reaches its base case. equals, hashCode and toString can recurse too.",
                        "Each recursive call must get a smaller problem. If the depth grows with the input, use a loop.");
            default -> List.of();
        };
    }
}
