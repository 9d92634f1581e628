/**
 * Adapts a Raft caption for a service built on Raft. There "the leader" is the elected client, so the leader of the
 * servers is "the Raft leader". Texts other than captions, and the `{{leader}}` placeholder, are left unchanged.
 */
export function qualifyRaftLeaderInCaption(key: string, text: string): string {
  return key.startsWith('say.') ? text.replaceAll(/(?<!\{\{)\bleader/g, 'Raft leader') : text;
}
