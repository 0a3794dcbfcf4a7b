package io.gramme.multijvm;

/** Disturbs the requests of the page that a browser shows, until it loads another. */
record PageRequests(Browser browser) {

  /** Sends each POST twice and loses the responses, as broken connections do. */
  void repeatAndLosePosts() {
    browser.run(
        """
        const send = window.fetch;
        window.fetch = async (path, options) => {
          const response = await send(path, options);
          if (options.method !== 'POST') return response;
          await send(path, options);
          throw new TypeError('no response');
        };
        """);
  }

  /** Delays each POST until {@link #releasePosts}. */
  void holdPosts() {
    browser.run(
        """
        const send = window.fetch;
        const released = new Promise(release => addEventListener('message', release));
        window.fetch = async (path, options) => {
          if (options.method === 'POST') await released;
          return send(path, options);
        };
        """);
  }

  /** Sends the delayed requests of this tab, and at once those of the tab that has opened it. */
  void releasePosts() {
    browser.run("for (const tab of [window.opener, window]) tab?.postMessage('', '*')");
  }
}
