/** Builds small Python programs for tests. */

/** `on_start` has this body, from line 5. `top` is line 2, and `members` start at line 12 if both are one line. */
export const withPythonStart = (body: string, top = '', members = ''): string => `\
from conclave import Node, on_message, on_timer
${top}
class Program(Node):
    def on_start(self, saved):
${body.replaceAll(/^/gm, '        ')}
    @on_message("PING")
    def on_ping(self, sender, n=0):
        self.n = n
    @on_timer("tick")
    def tick(self):
        pass
${members.replaceAll(/^/gm, '    ')}
`;
