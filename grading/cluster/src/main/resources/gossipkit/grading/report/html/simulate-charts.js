
// The charts below the time line, and the marks above it, all on one axis of time: from edge to edge.

// About one sample for every two pixels of a chart.
const SAMPLES = 400;
// More bars than that cannot be told apart.
const BARS_MAX = 600;

class Charts {
  constructor(run) {
    this.run = run;
    this.sample();
    this.countMessages();
    byId("curves").hidden = run.picture.curves.length === 0;
    byId("curves").querySelector("figcaption").append(
      ...run.picture.curves.map((curve, i) =>
        element("span", {
          children: [element("i", { className: colourOf(curve), children: [sampleOf(curve), " " + curve.title] }), " ", element("b", { className: "number", id: `curve-${i}-now` })],
        })),
    );
    this.redraw();
  }

  // At equal distances over the whole run.
  sample() {
    const { run } = this;
    const cluster = new Cluster(run);
    this.sampleMillis = Math.max(1, Math.floor(run.end / SAMPLES));
    this.informed = [];
    this.curves = run.picture.curves.map(() => []);
    for (let time = 0; time <= run.end; time += this.sampleMillis) {
      cluster.moveTo(time);
      this.informed.push(cluster.informed());
      run.picture.curves.forEach((curve, i) => this.curves[i].push(cluster.count(curve)));
    }
    this.share = this.informed.map(({ good, whole }) => (whole ? good / whole : null));
  }

  // Round by round, or several rounds at a time if the run is very long.
  countMessages() {
    const { messages, period, end } = this.run;
    this.roundsPerBar = 1 + Math.floor(end / period / BARS_MAX);
    this.barMillis = period * this.roundsPerBar;
    const bars = Math.floor(end / this.barMillis) + 1;
    this.sent = new Array(bars).fill(0);
    this.lost = new Array(bars).fill(0);
    messages.sentAt.forEach((at) => this.sent[this.barOf(at)]++);
    messages.fateAt.forEach((at, i) => messages.fate[i] > UNDER_WAY && this.lost[this.barOf(at)]++);
  }

  // The instant at which a round ends belongs to that round, as in the terminal's table.
  barOf(time) {
    return Math.max(0, Math.ceil(time / this.barMillis) - 1);
  }

  x(time) {
    return this.run.end ? time / this.run.end : 0;
  }

  redraw() {
    this.drawMarks();
    this.drawLines("right", 1, [[this.share, colours.good, true]]);
    byId("right-most").textContent = "100 %";
    const most = Math.max(1, ...this.curves.flat());
    byId("curve-most").textContent = most.toLocaleString("en");
    const { curves } = this.run.picture;
    this.drawLines("curve", most, this.curves.map((values, i) => [values, colours[colourOf(curves[i])], i > 0, curves[i]]).reverse());
    this.drawBars();
  }

  drawLines(id, most, lines) {
    const { pen, width, height } = fitted(document.getElementById(id));
    const step = this.x(this.sampleMillis) * width;
    for (const [values, colour, filled, look] of lines) {
      pen.beginPath();
      values.forEach((value, i) => pen.lineTo(i * step, height - 1.5 - ((value ?? 0) / most) * (height - 3)));
      pen.strokeStyle = colour;
      pen.lineWidth = 2;
      strokeAs(pen, look);
      if (!filled) continue;
      pen.lineTo(width, height);
      pen.lineTo(0, height);
      pen.globalAlpha = 0.15;
      pen.fillStyle = colour;
      pen.fill();
      pen.globalAlpha = 1;
    }
  }

  drawBars() {
    const { pen, width, height } = fitted(document.getElementById("load"));
    const { sent, lost } = this;
    const most = Math.max(1, ...sent);
    byId("load-most").textContent = most.toLocaleString("en");
    const step = this.x(this.barMillis) * width;
    // Pale bars for all messages, so that the lost ones stand out without colours too.
    for (const [values, colour, alpha] of [[sent, colours.probe, 0.35], [lost, colours.lost, 1]]) {
      pen.globalAlpha = alpha;
      pen.fillStyle = colour;
      values.forEach((value, i) => {
        const tall = (value / most) * height;
        pen.fillRect(i * step, height - tall, Math.max(0.75, step - Math.min(1, step / 4)), tall);
      });
    }
  }

  drawMarks() {
    const { pen, width, height } = fitted(document.getElementById("marks"));
    Object.assign(pen, { font: `12px ${colours.font}`, fillStyle: colours.soft, textBaseline: "bottom" });
    for (const { at, text } of ticksOf(this.run.end, width / 70)) {
      const x = this.x(at) * width;
      pen.textAlign = at === 0 ? "left" : x > width - 20 ? "right" : "center";
      pen.fillText(text, x, height);
    }
    for (const mark of this.run.marks) this.drawMark(pen, this.x(mark.at) * width, markColour(mark.what));
  }

  drawMark(pen, x, colour) {
    pen.beginPath();
    pen.moveTo(x - 6, 1);
    pen.lineTo(x + 6, 1);
    pen.lineTo(x, 12);
    pen.fillStyle = colour;
    pen.fill();
  }

  // What they show at a time, in words: of the cluster at that very time, which may lie between two samples.
  at(time, cluster) {
    const bar = this.barOf(time);
    const { good, whole } = cluster.informed();
    const percent = whole ? `${(Math.floor((good / whole) * 1000) / 10).toFixed(1)} %` : "";
    const { judgements, curves } = this.run.picture;
    return {
      right: judgements.length ? percent : good,
      sent: this.sent[bar],
      lost: this.lost[bar],
      ...Object.fromEntries(curves.map((curve, i) => [`curve-${i}`, cluster.count(curve)])),
    };
  }
}

// At most about so many, a round number of milliseconds apart.
function ticksOf(end, ticksMax) {
  const least = Math.max(1, end / Math.max(1, ticksMax));
  const power = 10 ** Math.floor(Math.log10(least));
  const step = [1, 2, 5, 10].map((times) => times * power).find((long) => long >= least);
  return Array.from({ length: Math.floor(end / step) + 1 }, (unused, i) => ({ at: i * step, text: `${(i * step) / 1000} s` }));
}

const MARK_COLOURS = { crash: "dead", partition: "cut", cut: "cut", heal: "good", restart: "running", join: "running", leave: "left" };
function markColour(what) {
  return colours[MARK_COLOURS[what] ?? "accent"];
}
