/** Writes a znode's sequence number the way that all texts and pictures do, as in "0003". */
export const formatZnode = (node: number): string => String(node).padStart(4, '0');
