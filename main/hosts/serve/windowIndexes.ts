/** Gives each browser tab the lowest window index that no other connected tab has. */
export class WindowIndexes {
  /** A slot remembers its last page. A reloaded page may connect before its old connection closes. */
  readonly #slots: { readonly page: string; connections: number }[] = []

  claim(page: string): { readonly index: number; release(): void } {
    const slot = this.#slots.find(candidate => candidate.page === page) ?? { page, connections: 0 }
    if (!this.#slots.includes(slot)) {
      const free = this.#slots.findIndex(({ connections }) => connections === 0)
      this.#slots[free < 0 ? this.#slots.length : free] = slot
    }
    slot.connections++
    return { index: this.#slots.indexOf(slot), release: () => void slot.connections-- }
  }
}
