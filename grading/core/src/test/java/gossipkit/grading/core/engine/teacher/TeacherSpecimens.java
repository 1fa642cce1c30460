package gossipkit.grading.core.engine.teacher;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.versions.Register;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeTry;

/** Properties with a fixture that are hard on the grader: they shrink, make many objects, reuse old ones, or throw. */
@Checks("overwrite")
public class TeacherSpecimens {

    private final List<Register> all = new ArrayList<>();
    private Register register;

    @BeforeTry
    void start() {
        register = Subject.make(Register.class, "a");
        all.add(register);
    }

    @Property
    @Check(rules = "V1")
    void failsFrom100(@ForAll int number) {
        register.write(register.read().context(), Bytes.utf8("v" + number));
        assertThat(number).isLessThan(100);
    }

    @Property(tries = 1_000)
    @Check(rules = "V1")
    void makesManyObjects(@ForAll int number) {
        assertThat(register.read().values()).isEmpty();
    }

    @Property(tries = 100)
    @Check(rules = "V1")
    void callsTheFirstObjectInEachTry(@ForAll int number) {
        assertThat(all.get(0).read().values()).isEmpty();
    }

    @Property(tries = 100)
    @Check(rules = "V1")
    void callsTheFirstObjectAtTheEnd(@ForAll int number) {
        assertThat((all.size() < 100 ? register : all.get(0)).read().values()).isEmpty();
    }

    @Property
    @Check(rules = "V1")
    void throwsOnAnyCode(@ForAll int number) {
        register.read().values().get(0);
    }
}
