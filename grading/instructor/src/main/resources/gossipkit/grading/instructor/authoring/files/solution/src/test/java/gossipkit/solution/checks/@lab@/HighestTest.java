package gossipkit.solution.checks.@lab@;

import gossipkit.tests.@lab@.HighestChecks;

/** The shared checks, on the reference. */
class HighestTest extends HighestChecks {}
