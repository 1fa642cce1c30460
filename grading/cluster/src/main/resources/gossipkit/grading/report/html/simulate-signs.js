
// A sign for each state of a member: nobody has to tell colours apart.

// Lines and arcs that would differ only in colour take these dash patterns in turn.
const DASHES = [[], [6, 4], [2, 3], [10, 3, 2, 3]];

// Gives each look a `variant`: how many earlier looks have the same shape.
function numberVariants(looks, shapeOf) {
  looks.forEach((look, i) => (look.variant = looks.slice(0, i).filter((earlier) => shapeOf(earlier) === shapeOf(look)).length));
}

function varyLooks({ picture: { members, links, curves, messages }, tallies }) {
  numberVariants(members, (look) => look.sign);
  // The first link is not drawn. Of the arcs, the last and gravest is the solid one.
  numberVariants(links.slice(1).filter(isLine), (look) => look.drawn);
  numberVariants(links.filter((look) => look.drawn === "ARC").reverse(), () => "");
  numberVariants(curves, () => "");
  numberVariants(messages, () => "");
  numberVariants(tallies, () => "");
}

const dashesOf = (look) => DASHES[(look?.variant ?? 0) % DASHES.length];

// Strokes the current path in the dash pattern of that look.
function strokeAs(pen, look) {
  pen.setLineDash(dashesOf(look));
  pen.stroke();
  pen.setLineDash([]);
}

// A piece of a line or an arc, for a legend.
function sampleOf(look, path = "M0 8h28") {
  const sample = byId("sample").content.firstElementChild.cloneNode(true);
  sample.classList.add(colourOf(look));
  const line = sample.querySelector("path");
  line.setAttribute("d", path);
  line.style.strokeDasharray = dashesOf(look).join(" ");
  line.style.strokeWidth = look.drawn === "FAINT_LINE" ? 1 : 3;
  return sample;
}
const arcSampleOf = (look) => sampleOf(look, "M2 13a12 11 0 0 1 24 0");

const disc = (colour, square) => (pen, x, y, size) => {
  pen.beginPath();
  if (square) pen.rect(x - size, y - size, 2 * size, 2 * size);
  else pen.arc(x, y, size, 0, FULL);
  pen.fillStyle = colours[colour];
  pen.fill();
};
const hollow = (colour, dashed) => (pen, x, y, size) => {
  circle(pen, x, y, size - 0.75);
  pen.fillStyle = colours.card;
  pen.fill();
  pen.lineWidth = 1.5;
  pen.strokeStyle = colours[colour];
  if (dashed) pen.setLineDash([2, 2.5]);
  pen.stroke();
  pen.setLineDash([]);
};
const strokes = (colour, thickness, lines) => (pen, x, y, size) => {
  pen.beginPath();
  for (const [x1, y1, x2, y2] of lines) {
    pen.moveTo(x + x1 * size, y + y1 * size);
    pen.lineTo(x + x2 * size, y + y2 * size);
  }
  pen.lineWidth = Math.max(1.5, size * thickness);
  pen.strokeStyle = colours[colour];
  pen.stroke();
};
const question = (pen, x, y, size) => {
  if (size < 6) return;
  Object.assign(pen, { font: `800 ${size * 1.5}px ${colours.font}`, textAlign: "center", textBaseline: "middle" });
  pen.fillStyle = colours.card;
  pen.fillText("?", x, y + size * 0.08);
};

// Each with its character, for texts, and its parts, for canvases.
const SIGNS = {
  RING: { character: "○", parts: (colour) => [hollow(colour, true)] },
  DISC: { character: "●", square: "■", parts: (colour, square) => [disc(colour, square)] },
  PAUSED: { character: "◫", parts: (colour) => [disc(colour), strokes("card", 0.28, [[-0.28, -0.45, -0.28, 0.45], [0.28, -0.45, 0.28, 0.45]])] },
  QUESTION: { character: "?", square: "[?]", parts: (colour, square) => [disc(colour, square), question] },
  CROSS: { character: "✕", parts: (colour) => [disc("card"), strokes(colour, 0.42, [[-0.75, -0.75, 0.75, 0.75], [-0.75, 0.75, 0.75, -0.75]])] },
  BAR: { character: "⊖", parts: (colour) => [hollow(colour, false), strokes(colour, 0.3, [[-0.5, 0, 0.5, 0]])] },
};

// For the links that are not right.
const JUDGEMENT_SIGNS = { WRONG: { character: "!", word: "wrong" }, OUT_OF_DATE: { character: "…", word: "out of date" } };

const colourOf = (look) => look.colour.toLowerCase();
const isLine = (look) => look.drawn === "LINE" || look.drawn === "FAINT_LINE";
const isSquare = (look) => look.variant > 0 && !look.drawn;
const characterOf = (look) => (isSquare(look) && SIGNS[look.sign].square) || SIGNS[look.sign].character;

function circle(pen, x, y, radius) {
  pen.beginPath();
  pen.arc(x, y, radius, 0, FULL);
}

function drawSign(pen, x, y, size, look) {
  for (const part of SIGNS[look.sign].parts(colourOf(look), isSquare(look))) part(pen, x, y, size);
}
