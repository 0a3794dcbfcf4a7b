package shop;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.Objects;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The shop with Spring Session and Spring's cache. */
@SpringBootApplication
@EnableCaching
@RestController
public class Shop {

  private final Cache prices;

  Shop(CacheManager caches) {
    prices = caches.getCache("prices");
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }

  @GetMapping("/login")
  String logIn(HttpServletRequest request, String user, int seconds) {
    HttpSession session = request.getSession();
    // Spring Security does the same at a login.
    request.changeSessionId();
    session.setAttribute("user", user);
    session.setMaxInactiveInterval(seconds);
    return "ok";
  }

  @GetMapping("/change")
  String change(HttpSession session, String item) {
    session.setAttribute("item", item);
    return "ok";
  }

  @GetMapping("/show")
  String show(HttpServletRequest request) {
    HttpSession session = request.getSession(false);
    if (session == null) return "-,-";
    return shown(session.getAttribute("user")) + "," + shown(session.getAttribute("item"));
  }

  @GetMapping("/logout")
  String logOut(HttpSession session) {
    session.invalidate();
    return "ok";
  }

  @GetMapping("/cache/fetch")
  String fetch(String key, String value) {
    return prices.get(key, () -> value);
  }

  @GetMapping("/cache/delete")
  String delete(String key) {
    // Unlike evict and clear, these methods return only after their effect.
    prices.evictIfPresent(key);
    return "ok";
  }

  @GetMapping("/cache/clear")
  String clear() {
    prices.invalidate();
    return "ok";
  }

  private static String shown(Object attribute) {
    return Objects.toString(attribute, "-");
  }
}
