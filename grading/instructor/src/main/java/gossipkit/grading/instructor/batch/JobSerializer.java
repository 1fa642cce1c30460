package gossipkit.grading.instructor.batch;

import com.github.kagkarlsson.scheduler.serializer.Serializer;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.WireText;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;

/** Jobs as JSON: what comes out of a database had better not be a serialized object. */
final class JobSerializer implements Serializer {

    @Override
    public byte[] serialize(Object job) {
        return WireText.of((GradeRequest) job).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public <T> T deserialize(Class<T> kind, byte[] bytes) {
        try {
            return kind.cast(WireText.read(new String(bytes, StandardCharsets.UTF_8), GradeRequest.class));
        } catch (JacksonException e) {
            throw new GraderFault("the queue holds a job that cannot be read", e);
        }
    }
}
