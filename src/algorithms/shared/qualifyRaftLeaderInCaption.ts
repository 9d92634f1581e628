/**
 * Replaces "leader" with "Raft leader" in a caption or row. In a service built on Raft, "leader" alone
 * means the client that the service elected. Other texts and the `{{leader}}` placeholder are left
 * unchanged.
 */
export function qualifyRaftLeaderInCaption(key: string, text: string): string {
  return /^(?:say|row|reason)\./.test(key)
    ? text.replaceAll(/(?<!\{\{)\bleader/g, 'Raft leader')
    : text;
}
