
// Numbers that each member has, such as its votes: arcs around the member, and in a small cluster also words beside it.

// With more members, the words would cover each other. The panel still has them.
const TALLY_WORDS_MEMBERS_MAX = 8;
// Room for the halo of a chosen member.
const TALLY_DISTANCE = 7;

const circleWidth = (ring) => Math.max(2, Math.min(7, ring.dot * 0.3));

// How far the arcs reach beyond a member.
function talliesWidth(ring) {
  const circles = Math.max(0, ...ring.run.tallies.map(({ circle }) => circle + 1));
  return circles * (circleWidth(ring) + 1);
}

function tallyRows(cluster, member) {
  return cluster.talliesOf(member).map((tally) => ({ sign: arcSampleOf(tally), label: tally.word, count: tally.count, names: "" }));
}

function drawTallies(ring, member, tallies) {
  const { pen, run } = ring;
  const { x, y } = ring.places[member];
  const width = circleWidth(ring);
  const used = [];
  for (const tally of tallies) {
    const start = used[tally.circle] ?? 0;
    used[tally.circle] = start + tally.count / run.size;
    pen.beginPath();
    pen.arc(x, y, ring.dot + TALLY_DISTANCE + (width + 1) * (tally.circle + 0.5), TOP + FULL * start, TOP + FULL * used[tally.circle]);
    pen.lineWidth = width;
    pen.strokeStyle = colours[colourOf(tally)];
    strokeAs(pen, tally);
  }
  if (tallies.length && run.size <= TALLY_WORDS_MEMBERS_MAX) writeTallies(ring, member, tallies);
}

// Inside the ring, one below the other.
function writeTallies(ring, member, tallies) {
  const { pen } = ring;
  const height = Math.max(10, ring.letter * 0.8);
  const lines = tallies.map(({ word, count }) => `${word}: ${count}`);
  const half = { x: (LETTER_WIDTH * height * Math.max(...lines.map((line) => line.length))) / 2, y: (lines.length * height * 1.2) / 2 };
  const edge = ring.placeAt(member, ring.radius - ring.dot - ring.labelDistance);
  const angle = ring.angle(member);
  // From the middle of the words to their border, in the direction of the member.
  const reach = Math.min(half.x / Math.abs(Math.cos(angle)), half.y / Math.abs(Math.sin(angle))) + height / 2;
  const centre = { x: edge.x - Math.cos(angle) * reach, y: edge.y - Math.sin(angle) * reach };
  Object.assign(pen, { fillStyle: colours.card, globalAlpha: 0.85 });
  pen.fillRect(centre.x - half.x, centre.y - half.y, 2 * half.x, 2 * half.y);
  pen.globalAlpha = 1;
  lines.forEach((line, i) => {
    const y = centre.y - half.y + (i + 0.5) * height * 1.2;
    ring.write(line, centre.x, y, `700 ${height}px ${colours.font}`, colours[colourOf(tallies[i])]);
  });
}
