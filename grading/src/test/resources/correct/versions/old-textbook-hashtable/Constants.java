package gossipkit.exercise.versions;


public interface Constants
{
    Long NONE = Long.valueOf(0);
    String MSG_NULL = " is null";
    String NAMES[] = { "EQUAL", "BEFORE", "AFTER", "CONCURRENT" };
}
