import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** One of the example's programs, run as a user would. */
export class Program {
  /** @type {string[]} all that was read of its output */
  lines = [];
  #child;
  #output;
  #exit;

  /** @param {string[]} words the script and its arguments */
  constructor(...words) {
    this.#child = spawn(process.execPath, words, { stdio: ["pipe", "pipe", "inherit"], env: { ...process.env, PORT: "0" } });
    this.#output = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
    this.#exit = once(this.#child, "exit");
  }

  /**
   * Returns the next line that begins with a text.
   *
   * @param {string} start
   */
  async line(start) {
    for (let next = await this.#output.next(); !next.done; next = await this.#output.next()) {
      console.log(`  ${next.value}`);
      this.lines.push(next.value);
      if (next.value.startsWith(start)) {
        return next.value;
      }
    }
    throw new Error(`the program ended before it printed ${start}`);
  }

  /**
   * @param {string} question
   * @param {string} answer
   */
  async answer(question, answer) {
    await this.line(question);
    this.#child.stdin.write(`${answer}\n`);
  }

  async end() {
    this.#child.kill();
    await this.#exit;
  }
}
