/** What the page uses of Preact. The node serves the file from its WebJar. */
declare module '*/preact.mjs' {
  export type VNode = object;
  export class Component<Props> {
    props: Props;
    forceUpdate(callback?: () => void): void;
  }
  export function h(type: unknown, props: unknown, ...children: unknown[]): VNode;
  export function render(node: VNode, parent: Element): void;
}
