package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.client.Pipe;
import gossipkit.grading.remote.client.Place;
import gossipkit.grading.remote.client.Recording;
import gossipkit.grading.remote.client.RemoteObject;
import gossipkit.grading.remote.host.Contract;
import gossipkit.grading.remote.objects.ObjectClient;
import gossipkit.grading.remote.objects.Port;
import java.lang.reflect.Proxy;

/** Where the stand-in of an imported lab's class hands its calls, when a learner's tests use it. */
public final class Forward {

    private static Pipe pipe;
    private static ObjectClient client;

    private Forward() {}

    /** A run begins, with objects of its own. */
    static void to(Pipe next) {
        pipe = next;
        client = null;
    }

    /** As the method of this name that checks use. */
    public static Object call(Class<?> standIn, Object target, String signature, Object[] arguments) throws Throwable {
        if (client == null) {
            Class<?> type = standIn.getInterfaces()[0];
            Place place = new Place(pipe, 0, Recording.NONE);
            RemoteObject elsewhere =
                    new RemoteObject(place, Contract.ofWholeClass(type), "the start", standIn.getSimpleName());
            Port port =
                    (Port) Proxy.newProxyInstance(Port.class.getClassLoader(), new Class<?>[] {Port.class}, elsewhere);
            client = new ObjectClient(type, standIn, port, ObjectClient.Observer.NONE);
        }
        return client.call(target, signature, arguments);
    }
}
