// Packs files into a ZIP archive, without compression. The archive only refers to their contents.

/** Beyond these, the format needs its 64-bit extension. */
const [MAX_BYTES, MAX_MEMBERS] = [2 ** 32 - 2 ** 26, 2 ** 16 - 2];
const SIGNATURES = { member: 0x04034b50, listing: 0x02014b50, end: 0x06054b50 };
const VERSION = 20;
const UTF8_NAMES = 0x800;
const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
  return value;
});

/** @typedef {{path: string, file: File}} Member */

/** @param {Member[]} members */
export function fitsZip(members) {
  return members.length <= MAX_MEMBERS && members.reduce((sum, { file }) => sum + file.size, 0) <= MAX_BYTES;
}

/** @type {(name: string, members: Member[]) => Promise<File>} */
export async function zip(name, members) {
  const [contents, listing] = /** @type {Blob[][]} */ ([[], []]);
  let offset = 0;
  for (const { path, file } of members) {
    const encoded = new TextEncoder().encode(path);
    const header = [
      u16(VERSION, UTF8_NAMES, 0, ...dosTime(new Date(file.lastModified))),
      u32(await crc32(file), file.size, file.size),
      u16(encoded.length, 0),
    ];
    const entry = new Blob([u32(SIGNATURES.member), ...header, encoded, file]);
    contents.push(entry);
    listing.push(new Blob([u32(SIGNATURES.listing), u16(VERSION), ...header, u16(0, 0, 0), u32(0, offset), encoded]));
    offset += entry.size;
  }
  const directory = new Blob(listing);
  const end = [u32(SIGNATURES.end), u16(0, 0, members.length, members.length), u32(directory.size, offset), u16(0)];
  return new File([...contents, directory, ...end], name, { type: "application/zip" });
}

/** @param {Blob} content */
async function crc32(content) {
  const reader = content.stream().getReader();
  let crc = -1;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const bytes = chunk.value;
    for (let at = 0; at < bytes.length; at++) crc = CRC_TABLE[(crc ^ bytes[at]) & 0xff] ^ (crc >>> 8);
  }
  return ~crc;
}

/** @type {(date: Date) => [time: number, day: number]} */
function dosTime(date) {
  return [
    (date.getHours() << 11) | (date.getMinutes() << 5) | (date.getSeconds() >> 1),
    ((date.getFullYear() - 1980) << 9) | ((date.getMonth() + 1) << 5) | date.getDate(),
  ];
}

/** @type {(width: number) => (...numbers: number[]) => BlobPart} */
const littleEndian = (width) => (...numbers) =>
  Uint8Array.from(numbers.flatMap((number) => Array.from({ length: width }, (_, byte) => number >>> (8 * byte))));
const [u16, u32] = [littleEndian(2), littleEndian(4)];
