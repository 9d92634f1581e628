/** An API server answers health checks and can be ordered to stop or resume serving. */
import type { MessageContext } from '../../../engine/protocol';
import { defineLayer } from '../../../sdk/defineLayer';
import { API_SERVER_MESSAGES, WORKER_MESSAGES } from './messages';
import type { ApiServerState, Messages } from './types';

type ApiServerContext = MessageContext<Messages, never>;

function onCheck(s: ApiServerState, { round }: Messages['Check'], ctx: ApiServerContext): void {
  ctx.rule('OA1');
  s.checks += 1;
  ctx.reply({ type: 'CheckReply', round });
}

function onSwitch(s: ApiServerState, { serve }: Messages['Switch'], ctx: ApiServerContext): void {
  if (!ctx.when('OA2', s.serves !== serve, { serves: s.serves })) return;
  s.serves = serve;
  if (serve) ctx.becomes('inService', 'orchestrator.serves');
  else ctx.becomes('switchedOff', 'orchestrator.told');
}

export const apiServer = defineLayer({
  manualStatus: true,
  messages: API_SERVER_MESSAGES,
  sends: { CheckReply: WORKER_MESSAGES.CheckReply },
  initialState: (): ApiServerState => ({ stable: {}, checks: 0, serves: true }),
  onStart: (_s, ctx) => ctx.becomes('inService', 'orchestrator.serves'),
  onMessage: { Check: onCheck, Switch: onSwitch },
});
