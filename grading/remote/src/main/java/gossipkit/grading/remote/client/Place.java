package gossipkit.grading.remote.client;

/**
 * Where a member lives in another process.
 *
 * @param pipe the way to that process
 * @param number which member it is there
 * @param recording keeps its calls, if it is one of those that are looked at again
 */
public record Place(Pipe pipe, int number, Recording recording) {}
