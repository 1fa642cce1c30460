package gossipkit.exercise.swim;

import gossipkit.swim.Address;
import java.util.List;

record Peers(List<Address> addresses) {}
