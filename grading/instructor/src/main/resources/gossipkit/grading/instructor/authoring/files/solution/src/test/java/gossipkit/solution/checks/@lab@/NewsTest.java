package gossipkit.solution.checks.@lab@;

import gossipkit.tests.@lab@.NewsChecks;

/** The shared checks, on the reference. */
class NewsTest extends NewsChecks {}
