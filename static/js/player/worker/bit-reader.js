/** Reads big-endian bit fields from bytes. */
export class BitReader {
  #bytes;
  #index;
  #bit = 0;

  constructor(bytes, index = 0) {
    this.#bytes = bytes;
    this.#index = index;
  }

  unsigned(count) {
    let value = 0;
    while (count > 0) {
      const taken = Math.min(count, 8 - this.#bit);
      value = value * (1 << taken) + ((this.#bytes[this.#index] >> (8 - this.#bit - taken)) & ((1 << taken) - 1));
      this.#advance(taken);
      count -= taken;
    }
    return value;
  }

  /** A number in two's complement, of at most 32 bits. */
  signed(count) {
    return (this.unsigned(count) << (32 - count)) >> (32 - count);
  }

  /** Counts the zeros before the next one, and skips that too. */
  unary() {
    let zeros = 0;
    while (this.#index < this.#bytes.length) {
      const rest = (this.#bytes[this.#index] << this.#bit) & 0xff;
      const run = rest === 0 ? 8 - this.#bit : Math.clz32(rest) - 24;
      zeros += run;
      this.#advance(rest === 0 ? run : run + 1);
      if (rest !== 0) break;
    }
    return zeros;
  }

  #advance(count) {
    this.#index += (this.#bit + count) >> 3;
    this.#bit = (this.#bit + count) & 7;
  }
}
