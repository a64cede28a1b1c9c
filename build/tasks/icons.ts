// Renders icon.svg to the formats that installers need. Run this after changing the SVG. The output is
// checked in so that builds do not need a browser.
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { chromium, type Page } from '@playwright/test'
import { launchOptions } from '../chromium.ts'
import { root } from '../root.ts'

const folder = join(root, 'build/resources')
/** Below this size in pixels the full icon is blurry, so icon-small.svg is used. */
const minDetailedSize = 40
const linuxSizes = [16, 24, 32, 48, 64, 128, 256, 512, 1024] as const
const windowsSizes = [16, 24, 32, 48, 64, 128, 256] as const
/** ICNS entry types for PNG data, with their sizes in pixels. */
const appleTypes = [
  ['icp4', 16],
  ['ic11', 32],
  ['icp5', 32],
  ['ic12', 64],
  ['ic07', 128],
  ['ic13', 256],
  ['ic08', 256],
  ['ic14', 512],
  ['ic09', 512],
  ['ic10', 1024],
] as const
/** Apple's icon grid leaves a margin: the artwork is 824 of 1024 points wide. */
const appleScale = 824 / 1024

async function render(page: Page, size: number, scale: number): Promise<Buffer> {
  const svg = await readFile(
    join(folder, size * scale < minDetailedSize ? 'icon-small.svg' : 'icon.svg'),
    'utf8',
  )
  const margin = (size * (1 - scale)) / 2
  await page.setViewportSize({ width: size, height: size })
  await page.setContent(
    `<style>html,body{margin:0;background:transparent}svg{position:absolute;left:${margin}px;top:${margin}px;width:${size * scale}px;height:${size * scale}px}</style>${svg}`,
  )
  return page.screenshot({ omitBackground: true })
}

/** Encodes PNG images as an ICO file (supported since Windows Vista). */
function encodeIco(images: readonly (readonly [number, Buffer])[]): Buffer {
  const header = Buffer.alloc(6 + images.length * 16)
  header.writeUInt16LE(1, 2)
  header.writeUInt16LE(images.length, 4)
  let offset = header.length
  images.forEach(([size, png], index) => {
    const entryOffset = 6 + index * 16
    // 256 is written as 0.
    header.writeUInt8(size % 256, entryOffset)
    header.writeUInt8(size % 256, entryOffset + 1)
    header.writeUInt16LE(1, entryOffset + 4)
    header.writeUInt16LE(32, entryOffset + 6)
    header.writeUInt32LE(png.length, entryOffset + 8)
    header.writeUInt32LE(offset, entryOffset + 12)
    offset += png.length
  })
  return Buffer.concat([header, ...images.map(([, png]) => png)])
}

/** Encodes an ICNS file, in which each image is prefixed with its type and length. */
function encodeIcns(images: readonly (readonly [string, Buffer])[]): Buffer {
  const parts = images.map(([type, png]) => {
    const header = Buffer.alloc(8)
    header.write(type, 'latin1')
    header.writeUInt32BE(png.length + 8, 4)
    return Buffer.concat([header, png])
  })
  const header = Buffer.alloc(8)
  header.write('icns', 'latin1')
  header.writeUInt32BE(8 + parts.reduce((sum, part) => sum + part.length, 0), 4)
  return Buffer.concat([header, ...parts])
}

const browser = await chromium.launch(launchOptions)
try {
  const page = await browser.newPage()
  await mkdir(join(folder, 'icons'), { recursive: true })
  for (const size of linuxSizes)
    await writeFile(join(folder, 'icons', `${size}x${size}.png`), await render(page, size, 1))
  const windowsImages: [number, Buffer][] = []
  for (const size of windowsSizes) windowsImages.push([size, await render(page, size, 1)])
  await writeFile(join(folder, 'icon.ico'), encodeIco(windowsImages))
  const appleImages: [string, Buffer][] = []
  for (const [type, size] of appleTypes) appleImages.push([type, await render(page, size, appleScale)])
  await writeFile(join(folder, 'icon.icns'), encodeIcns(appleImages))
} finally {
  await browser.close()
}
