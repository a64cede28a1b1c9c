/** Gives each browser tab the lowest window index that no other connected tab has. */
export class WindowIndexes {
  /**
   * Each slot keeps the ID of the last tab that used it, so a reloaded tab gets the same index. Connections
   * are counted because the new one can open before the old one closes.
   */
  readonly #slots: { readonly tabId: string; connections: number }[] = []

  claim(tabId: string): { readonly index: number; release(): void } {
    const slot = this.#slots.find(candidate => candidate.tabId === tabId) ?? { tabId, connections: 0 }
    if (!this.#slots.includes(slot)) {
      const freeIndex = this.#slots.findIndex(({ connections }) => connections === 0)
      this.#slots[freeIndex < 0 ? this.#slots.length : freeIndex] = slot
    }
    slot.connections++
    return { index: this.#slots.indexOf(slot), release: () => void slot.connections-- }
  }
}
