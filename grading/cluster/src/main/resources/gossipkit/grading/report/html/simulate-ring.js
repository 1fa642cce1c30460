
// The ring: members in a circle, messages as curves between them. It draws what it is told and keeps no state of its own.

const TOP = -Math.PI / 2;
// How far a curve is drawn towards the centre: 0 is a straight line.
const BEND = 0.4;
// How far it keeps to the right, as a part of the way: an answer does not cover the question.
const ASIDE = 0.08;
const FADE_STEPS = 4;
// What is lost on its way goes half of it.
const LOST_REACH = 0.5;
const LABEL_DISTANCE = 15;
// More lines that look alike would only fill the ring.
const LINKS_MAX = 1500;
// Of its height.
const LETTER_WIDTH = 0.58;

const hasViews = (picture) => picture.links.some((look) => !isLine(look));

class Ring {
  constructor(canvas, run) {
    this.canvas = canvas;
    this.run = run;
    // Whether members can be shown as one of them sees them.
    this.withViews = hasViews(run.picture);
    this.labels = shortNames(run.names);
    this.resize();
  }

  resize() {
    Object.assign(this, fitted(this.canvas));
    const size = Math.min(this.width, this.height);
    this.letters = Math.max(...this.labels.map((label) => label.length));
    this.dot = Math.max(3, Math.min(size / 24, (size * 0.9) / this.run.size));
    this.letter = Math.max(12, Math.min(22, size / 38));
    const letters = LETTER_WIDTH * this.letter * this.letters;
    this.labelDistance = LABEL_DISTANCE + talliesWidth(this);
    const room = this.dot + this.labelDistance + 4;
    this.radius = Math.max(10, Math.min(this.width / 2 - room - letters, this.height / 2 - room - this.letter));
    this.places = this.run.names.map((name, i) => this.placeAt(i, this.radius));
  }

  angle(member) {
    return TOP + (FULL * member) / this.run.size;
  }

  placeAt(member, radius) {
    const angle = this.angle(member);
    return { x: radius * Math.cos(angle), y: radius * Math.sin(angle) };
  }

  // Who is there, in pixels of the page from the canvas's corner; or NOBODY.
  memberAt(x, y) {
    const dx = x - this.width / 2;
    const dy = y - this.height / 2;
    if (Math.abs(Math.hypot(dx, dy) - this.radius) > Math.max(24, this.dot + LABEL_DISTANCE)) return NOBODY;
    const turn = (Math.atan2(dy, dx) - TOP + FULL) % FULL;
    return Math.round((turn / FULL) * this.run.size) % this.run.size;
  }

  // From whom: the member whose view is shown, or NOBODY. Fade: for how long a message is still seen once it is over.
  draw({ cluster, time, from, fade, still }) {
    const { pen } = this;
    pen.clearRect(0, 0, this.width, this.height);
    pen.save();
    pen.translate(this.width / 2, this.height / 2);
    this.drawPartitions(cluster.partitions(time));
    this.drawLines(cluster, from);
    drawMessages(this, { time, from, fade, still });
    for (let member = 0; member < this.run.size; member++) this.drawMember(cluster, member, from);
    this.drawLabels(from);
    pen.restore();
  }

  // One side of each partition as slices of the whole.
  drawPartitions(sides) {
    const { pen } = this;
    const half = Math.PI / this.run.size;
    const reach = this.radius + this.dot + 7;
    for (const side of sides) {
      pen.beginPath();
      for (const [first, last] of stretches(side)) {
        pen.moveTo(0, 0);
        pen.arc(0, 0, reach, this.angle(first) - half, this.angle(last) + half);
        pen.closePath();
      }
      pen.globalAlpha = 0.1;
      pen.fillStyle = colours.cut;
      pen.fill();
      pen.globalAlpha = 1;
      pen.strokeStyle = colours.cut;
      pen.lineWidth = 1.5;
      pen.setLineDash([6, 5]);
      pen.stroke();
      pen.setLineDash([]);
    }
  }

  drawLines(cluster, from) {
    const { pen, places } = this;
    const { links } = this.run.picture;
    for (const [key, group] of this.linesOf(cluster, from)) {
      if (group.length > LINKS_MAX) continue;
      pen.beginPath();
      for (const [one, other] of group) {
        const [a, b] = [places[one], places[other]];
        pen.moveTo(a.x, a.y);
        pen.quadraticCurveTo(((a.x + b.x) * (1 - BEND)) / 2, ((a.y + b.y) * (1 - BEND)) / 2, b.x, b.y);
      }
      const faint = key >= links.length || links[key].drawn === "FAINT_LINE";
      pen.globalAlpha = faint ? 0.15 : group.length > 400 ? 0.3 : 0.6;
      pen.lineWidth = faint || group.length > 200 ? 1 : group.length > 60 ? 1.5 : 2.5;
      pen.strokeStyle = colours[colourOf(links[key % links.length])];
      strokeAs(pen, links[key % links.length]);
    }
    pen.globalAlpha = 1;
  }

  // By how they look: those of the chosen member stand out. If both ways of a pair are alike, they are one line.
  linesOf(cluster, from) {
    const key = `${cluster.linksDone} ${from}`;
    if (this.linesKey === key) return this.lines;
    this.linesKey = key;
    this.lines = new Map();
    for (const cell of cluster.lines) {
      const one = Math.floor(cell / cluster.size);
      const other = cell % cluster.size;
      const link = cluster.link[cell];
      if (one > other && cluster.of(other, one) === link) continue;
      const chosen = from === NOBODY || one === from || other === from;
      put(this.lines, link + (chosen ? 0 : this.run.picture.links.length), [one, other]);
    }
    return this.lines;
  }

  drawMember(cluster, member, from) {
    const { x, y } = this.places[member];
    const seen = this.withViews && from !== NOBODY && from !== member;
    const look = seen ? this.run.picture.links[cluster.of(from, member)] : cluster.lookOf(member);
    // In a crowd, those that are not as usual stand out.
    const usual = look.sign === "DISC" || (!seen && look.up && look.sign === "RING");
    drawSign(this.pen, x, y, usual ? this.dot : Math.max(this.dot, 5), look);
    if (seen) this.drawJudgement(member, JUDGEMENT_SIGNS[cluster.judge(from, member)]);
    if (from === NOBODY) this.drawArcs(cluster, member);
    if (from === member) this.drawHalo(x, y);
    drawTallies(this, member, cluster.talliesOf(member));
  }

  // How many stand to it in ways that are told by arcs, clockwise from the top.
  drawArcs(cluster, member) {
    const others = cluster.takingPart - cluster.takesPart(member);
    let start = 0;
    this.run.picture.links.forEach((look, link) => {
      if (look.drawn !== "ARC" || others === 0) return;
      const share = cluster.holders(member, link) / others;
      if (share > 0) this.drawArc(member, start, start + share, look);
      start += share;
    });
  }

  drawArc(member, start, end, look) {
    const { pen } = this;
    const { x, y } = this.places[member];
    const width = Math.max(2, Math.min(5, this.dot * 0.4));
    pen.beginPath();
    pen.arc(x, y, this.dot + 1.5 + width / 2, TOP + FULL * start, TOP + FULL * Math.min(1, end));
    // A short arc has no room for a dash, so a dashed one is thinner too.
    pen.lineWidth = look.variant ? width / 2 : width;
    pen.strokeStyle = colours[colourOf(look)];
    strokeAs(pen, look);
  }

  drawHalo(x, y) {
    const { pen } = this;
    pen.beginPath();
    pen.arc(x, y, this.dot + 5, 0, FULL);
    pen.lineWidth = 3;
    pen.strokeStyle = colours.accent;
    pen.stroke();
  }

  drawJudgement(member, sign) {
    if (!sign) return;
    const { x, y } = this.placeAt(member, this.radius - this.dot - 9);
    this.write(sign.character, x, y, `800 ${Math.max(12, Math.min(18, this.dot * 1.4))}px ${colours.font}`, colours.ink);
  }

  drawLabels(from) {
    const width = LETTER_WIDTH * this.letter;
    const every = Math.ceil(((width * this.letters + 6) * this.run.size) / (FULL * this.radius));
    for (let member = 0; member < this.run.size; member++) {
      const regular = member % every === 0 && this.run.size - member >= every;
      const crowded = from !== NOBODY && Math.abs(member - from) < every;
      if (member !== from && (!regular || crowded)) continue;
      const place = this.placeAt(member, this.radius + this.dot + this.labelDistance);
      const x = place.x + (Math.cos(this.angle(member)) * width * this.labels[member].length) / 2;
      const y = place.y + (Math.sin(this.angle(member)) * this.letter) / 4;
      const style = member === from ? { weight: 700, colour: colours.accent } : { weight: 500, colour: colours.soft };
      this.write(this.labels[member], x, y, `${style.weight} ${this.letter}px ${colours.font}`, style.colour);
    }
  }

  write(text, x, y, font, colour) {
    Object.assign(this.pen, { font, fillStyle: colour, textAlign: "center", textBaseline: "middle" });
    this.pen.fillText(text, x, y);
  }
}
