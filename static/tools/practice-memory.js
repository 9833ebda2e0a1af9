// What a person has practised, and which question comes next. It is kept in this browser only.

const KEY = "partitura.practice";
/** A missed question comes back until it was known this often in a row. */
const TIMES_TO_KNOW = 2;
/** In its own round, it comes back once, after this many others. */
const OTHERS_BETWEEN = 3;

/** The choices for a round. An empty level or subject means all, as does a size of 0. 0 seconds means no timer. */
const USUAL = { level: "", subject: "", size: 10, seconds: 60 };
const NEW_CARD = { id: "", notes: "", usedMs: 0, revealed: false };

/** The fields of `usual`, with the values of `stored` that have the right type. */
function like(usual, stored) {
  const field = ([name, value]) => [name, typeof stored?.[name] === typeof value ? stored[name] : value];
  return Object.fromEntries(Object.entries(usual).map(field));
}

function shuffled(list) {
  const drawn = list.map((item) => [Math.random(), item]);
  return drawn.sort(([a], [b]) => a - b).map(([, item]) => item);
}

export class Memory {
  #questions;
  options = { ...USUAL };
  /** For the id of each answered question: how often it must still be known. */
  owed = {};
  /** The ids of a round: `waiting` in their order, `known` and `missed` by the first answer. `null` without a round. */
  round = null;
  /** The open question, as the person has left it. */
  card = { ...NEW_CARD };

  /** `questions` is a `Map` by id. */
  constructor(questions) {
    this.#questions = questions;
    this.#read();
    // Another tab has its own open question, but its answers count here, too.
    addEventListener("storage", ({ key }) => key === KEY && this.#readAnswers(this.#stored()));
  }

  #stored() {
    try {
      return JSON.parse(localStorage.getItem(KEY)) ?? {};
    } catch {
      return {}; // A browser that keeps nothing is no error.
    }
  }

  #read() {
    const stored = this.#stored();
    const ids = (name) => [stored.round[name]].flat().filter((id) => this.#questions.has(id));
    this.#readAnswers(stored);
    this.options = like(USUAL, stored.options);
    if (!this.matching().length) this.options = { ...USUAL };
    this.card = like(NEW_CARD, stored.card);
    if (stored.round) this.round = { waiting: ids("waiting"), known: ids("known"), missed: ids("missed") };
  }

  #readAnswers({ owed }) {
    const isAnswer = ([id, times]) => this.#questions.has(id) && Number.isInteger(times);
    this.owed = Object.fromEntries(Object.entries(owed ?? {}).filter(isAnswer));
  }

  save() {
    try {
      localStorage.setItem(KEY, JSON.stringify(this));
    } catch {
      // Then it lasts until the page is closed.
    }
  }

  /** `"new"`, `"missed"` or `"known"`. */
  status({ id }) {
    if (!(id in this.owed)) return "new";
    return this.owed[id] > 0 ? "missed" : "known";
  }

  /** Those of the questions that have this status. */
  having(status, questions = [...this.#questions.values()]) {
    return questions.filter((question) => this.status(question) === status);
  }

  /** The questions of the chosen level and subject. */
  matching() {
    const fits = (chosen, value) => !chosen || chosen === value;
    const all = [...this.#questions.values()];
    return all.filter(({ level, subject }) => fits(this.options.level, level) && fits(this.options.subject, subject.id));
  }

  /** Draws the questions for a round: missed ones first, then new ones, then known ones. */
  draw() {
    const all = ["missed", "new", "known"].flatMap((status) => shuffled(this.having(status, this.matching())));
    return all.slice(0, this.options.size || all.length);
  }

  startRound(questions) {
    this.round = { waiting: shuffled(questions).map(({ id }) => id), known: [], missed: [] };
    this.card = { ...NEW_CARD };
    this.save();
  }

  /** The next question of the round; `undefined` after the last one. */
  get current() {
    return this.#questions.get(this.round?.waiting[0]);
  }

  /** The card of that question. It is new, unless this question was the last open one. */
  open({ id }) {
    if (this.card.id !== id) this.card = { ...NEW_CARD, id };
    return this.card;
  }

  answer({ id }, isKnown) {
    this.owed[id] = isKnown ? Math.max((this.owed[id] ?? 0) - 1, 0) : TIMES_TO_KNOW;
    this.card = { ...NEW_CARD };
    this.save();
  }

  /** Answers the current question, and moves the round on. */
  answerInRound(isKnown) {
    const { waiting, known, missed } = this.round;
    const id = waiting.shift();
    if (!missed.includes(id)) {
      (isKnown ? known : missed).push(id);
      if (!isKnown) waiting.splice(OTHERS_BETWEEN, 0, id);
    }
    this.answer({ id }, isKnown);
  }

  /** Forgets all answers. Returns a function that brings them back. */
  forget() {
    const { owed, round, card } = this;
    Object.assign(this, { owed: {}, round: null, card: { ...NEW_CARD } }).save();
    return () => Object.assign(this, { owed, round, card }).save();
  }
}
