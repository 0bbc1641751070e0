/** Talks to `hacluster mcp` through the client of the MCP SDK. */

import { Client, type ClientOptions } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { exampleDesign } from '../../src/language/reference/introduction';

/** Starts the server without Node.js on the PATH. */
export async function connectMcp(
  program: string,
  cwd: string,
  folders: readonly string[] = [],
  options?: ClientOptions,
): Promise<Client> {
  const client = new Client({ name: 'test', version: '1' }, options);
  const args = [program, 'mcp', ...folders];
  await client.connect(new StdioClientTransport({ command: process.execPath, args, cwd, env: { PATH: '' } }));
  return client;
}

/** Returns the text of an answer, after `ERROR ` if it is one. */
export async function askTool(client: Client, name: string, input: Record<string, unknown> = {}): Promise<string> {
  const { content, isError } = await client.callTool({ name, arguments: input });
  return (isError ? 'ERROR ' : '') + content.map((part) => (part.type === 'text' ? part.text : '')).join('');
}

/** Returns the verdict of an installed program on the first design of the language reference. */
export async function verdictOverMcp(program: string, cwd: string): Promise<string> {
  const client = await connectMcp(program, cwd);
  try {
    return await askTool(client, 'verify', { text: exampleDesign });
  } finally {
    await client.close();
  }
}
