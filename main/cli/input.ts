import { readFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { decodeText } from '../../shared/manifest/index.ts'
import { whyUnread } from '../writes/index.ts'
import { WrongCommand } from './ending.ts'

/** What a file is called in messages. */
export function nameOfInput(file: string): string {
  return file === '-' ? 'standard input' : file
}

/** What a file holds; `-` is standard input. @throws WrongCommand where it cannot be read */
export async function readInput(file: string): Promise<string> {
  try {
    return decodeText(await (file === '-' ? buffer(process.stdin) : readFile(file))).text
  } catch (error) {
    throw new WrongCommand(`${nameOfInput(file)}: ${whyUnread(error)}`)
  }
}
