/** Tells a client's sessions apart in captions. A client that restarts opens a new one, while its old one lives on. */
import type { NodeId } from '../../engine/protocol';

interface Session {
  readonly session: number;
  readonly client: NodeId;
}

/** Returns "old session" if the server knows a later session of the same client. */
export function nameSession(sessions: readonly Session[], id: number | null | undefined): string {
  const own = sessions.find(({ session }) => session === id);
  const isOld = sessions.some(
    ({ session, client }) => client === own?.client && session > own.session,
  );
  return isOld ? 'old session' : 'session';
}
