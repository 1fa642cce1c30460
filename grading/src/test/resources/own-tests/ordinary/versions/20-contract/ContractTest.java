package gossipkit.exercise.versions;

class ContractTest implements RegisterContract {
    @Override public gossipkit.versions.Register create(String id) { return new VersionedRegister(id); }
}
