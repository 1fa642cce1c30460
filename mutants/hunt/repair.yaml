# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: anew-each-time
bugs:
  agreement-is-confirmed:
    right: "nodes.isEmpty() ? new ArrayList<>() : say(from, deeper(nodes, buckets))"
    wrong: "say(from, nodes.isEmpty() ? new RepairMessage.Entries(Map.of()) : deeper(nodes, buckets))"
  an-empty-answer-is-polite:
    right: "missing.isEmpty() ?"
    wrong: "theirs.buckets().isEmpty() ?"
  an-empty-replica-does-not-sync:
    right: "return say(peer,"
    wrong: "return store.isEmpty() ? List.of() : say(peer,"
  anybody-may-be-null:
    right: "Objects.requireNonNull(from);"
    wrong: "Objects.requireNonNull(message);"
  deletions-are-not-shown:
    right: "return found;"
    wrong: "found.values().removeIf(entry -> entry.value().isEmpty());\n        return found;"
  deletions-are-removed:
    right: "store.put(key, Objects.requireNonNull(entry));"
    wrong: "store.compute(key, (same, held) -> entry.value().isEmpty() ? null : entry);"
  deletions-look-like-empty-values:
    right: "orElse(\"x\")"
    wrong: "orElse(\"\")"
  empty-buckets-are-not-shown:
    right: "return new RepairMessage.Buckets(nodes, in(nodes));"
    wrong: "nodes.removeIf(node -> in(List.of(node)).isEmpty());\n            return new RepairMessage.Buckets(nodes, in(nodes));"
  empty-children-are-left-out:
    right: "hashes.put(node + digit, hash(node + digit, buckets));"
    wrong: "if (!in(List.of(node + digit)).isEmpty()) {\n                    hashes.put(node + digit, hash(node + digit, buckets));\n                }"
  hashes-joined-as-text:
    right: "Bytes.parse(text.toString())"
    wrong: "Bytes.utf8(text.toString())"
  keys-are-sorted-like-names:
    right: "return Collections.unmodifiableMap(new TreeMap<>(store));"
    wrong: "Map<String, Entry> sorted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);\n        sorted.putAll(store);\n        return Collections.unmodifiableMap(sorted);"
  no-bound-at-all:
    right: "nodes.size() > config.maxBranches()"
    wrong: "nodes.size() > hashes.hashes().size()"
  nothing-to-delete:
    right: "old == null || Objects.requireNonNull(entry).supersedes(old)"
    wrong: "old == null ? entry.value().isPresent() : entry.supersedes(old)"
  one-branch-too-few:
    right: "nodes.size() > config.maxBranches()"
    wrong: "nodes.size() > Math.max(1, config.maxBranches() - 1)"
  one-way:
    right: "missing = in(theirs.buckets());"
    wrong: "missing = new HashMap<>(theirs.entries());"
  only-buckets-are-bounded:
    right: "nodes.size() > config.maxBranches()"
    wrong: "nodes.size() > config.maxBranches() && nodes.first().length() == config.depth()"
  only-unknown-keys-come-back:
    right: "missing.remove(key, entry)"
    wrong: "missing.remove(key)"
  repairs-overwrite:
    right: "news.entries().forEach(this::put);"
    wrong: "news.entries().forEach(store::put);"
  the-first-difference-only:
    right: "nodes.size() > config.maxBranches()"
    wrong: "nodes.size() > Math.min(1, config.maxBranches())"
  the-whole-bucket-comes-back:
    right: "missing.remove(key, entry)"
    wrong: "missing.putIfAbsent(key, entry)"
  ties-stay-as-they-are:
    right: "Objects.requireNonNull(entry).supersedes(old)"
    wrong: "Objects.requireNonNull(entry).version() > old.version()"
  versions-are-ints:
    right: "text.append(entry.version())"
    wrong: "text.append((int) entry.version())"
  versions-stand-for-values:
    right: ".map(Bytes::hex)"
    wrong: ".map(value -> \"v\")"
  what-arrives-overwrites:
    right: "Objects.requireNonNull(entry).supersedes(old)"
    wrong: "!Objects.requireNonNull(entry).equals(old)"
