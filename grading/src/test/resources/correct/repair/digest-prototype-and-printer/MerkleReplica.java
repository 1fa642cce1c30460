package gossipkit.exercise.repair;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairAction;
import gossipkit.repair.RepairAction.Send;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.repair.Replica;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

public class MerkleReplica implements Replica {
	private final RepairConfig config;
	private final Map<String, List<Pair<String, Entry>>> buckets = new TreeMap<>();
	private final Map<String, String> hashes = new HashMap<>();

	public MerkleReplica(RepairConfig config) { this.config = Objects.requireNonNull(config, "config"); }

	@Override
	public void put(String key, Entry entry) {
		Objects.requireNonNull(entry);
		String path = HashUtils.sha256Hex(key.getBytes(Charset.forName("UTF-8"))).substring(0, config.depth());
		List<Pair<String, Entry>> list = buckets.computeIfAbsent(path, p -> new ArrayList<>());
		Pair<String, Entry> pair = new Pair<>(key, entry);
		int i = Collections.binarySearch(list, pair);
		if (i < 0) list.add(-i - 1, pair);
		else if (entry.supersedes(list.get(i).second)) list.set(i, pair);
		for (int n = 0; n <= path.length(); n++) hashes.remove(path.substring(0, n));
	}

	private Map<String, Entry> gather(Iterable<String> paths) {
		Map<String, Entry> m = new TreeMap<>();
		for (String p : paths) for (Pair<String, Entry> x : buckets.getOrDefault(p, List.of())) m.put(x.first, x.second);
		return m;
	}

	private String hash(String path) {
		if (hashes.get(path) == null) {
			StringWriter w = new StringWriter();
			if (path.length() >= config.depth()) gather(List.of(path)).forEach((k, e) -> w.append(Bytes.utf8(k.length() + "/" + k + e + "/").hex()));
			else for (String d : HashUtils.DIGITS) w.write(hash(path + d));
			hashes.put(path, HashUtils.sha256Hex(Bytes.parse(w.toString()).toArray()));
		}
		return hashes.get(path);
	}

	/** Handy in the debugger. */
	@SuppressWarnings("unused")
	private void printTree(PrintStream out, String path) {
		out.print((path + " " + hash(path).substring(0, 8)).indent(2 * path.length()));
		if (path.length() < config.depth()) for (String d : HashUtils.DIGITS) printTree(out, path + d);
	}

	@Override
	public Map<String, Entry> entries() { return gather(buckets.keySet()); }

	@Override
	public Bytes root() { return new Bytes(hash("")); }

	@Override
	public List<RepairAction> sync(Address peer) { return new ArrayList<>(List.of(new Send(peer, new Hashes(Map.of("", root()))))); }

	@Override
	public List<RepairAction> handleMessage(Address from, RepairMessage message) {
		Objects.requireNonNull(from);
		List<RepairAction> actions = new LinkedList<>();
		switch (message.getClass().getSimpleName()) {
			case "Hashes":
				List<String> bad = new ArrayList<>();
				((Hashes) message).hashes().forEach((p, h) -> { if (!hash(p).equalsIgnoreCase(h.hex())) bad.add(p); });
				List<String> some = bad.subList(0, Math.min(bad.size(), config.maxBranches()));
				if (some.isEmpty()) break;
				if (some.get(0).length() >= config.depth()) {
					actions.add(new Send(from, new Buckets(new TreeSet<>(some), gather(some))));
					break;
				}
				Map<String, Bytes> next = new HashMap<>();
				for (String p : some) for (String d : HashUtils.DIGITS) next.put(p + d, new Bytes(hash(p + d)));
				actions.add(new Send(from, new Hashes(next)));
				break;
			case "Buckets":
				Buckets b = (Buckets) message;
				b.entries().forEach(this::put);
				Map<String, Entry> mine = gather(b.buckets());
				b.entries().forEach(mine::remove);
				if (!mine.isEmpty()) actions.add(new Send(from, new Entries(mine)));
				break;
			default:
				((Entries) message).entries().forEach(this::put);
		}
		return actions;
	}
}
