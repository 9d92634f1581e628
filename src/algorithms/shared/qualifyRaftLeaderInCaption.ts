/**
 * Replaces "leader" with "Raft leader" in a caption. In a service built on Raft, "leader" alone
 * means the client that the service elected. Other texts and the `{{leader}}` placeholder are left
 * unchanged.
 */
export function qualifyRaftLeaderInCaption(key: string, text: string): string {
  return key.startsWith('say.') ? text.replaceAll(/(?<!\{\{)\bleader/g, 'Raft leader') : text;
}
