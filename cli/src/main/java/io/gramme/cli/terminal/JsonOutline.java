package io.gramme.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Formats any JSON as an outline. A scalar takes one line, nested fields are indented, and an
 * object in a list takes one line if it has only scalars.
 *
 * @param tree the JSON
 */
public record JsonOutline(JsonNode tree) {

  private static final String INDENT = "  ";

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    add(lines, "", tree);
    return lines;
  }

  private static void add(List<String> lines, String indent, JsonNode node) {
    if (node.isObject()) {
      node.properties().forEach(each -> addField(lines, indent, each.getKey(), each.getValue()));
    } else if (node.isArray()) {
      node.forEach(each -> addEntry(lines, indent, each));
    } else {
      lines.add(indent + node.asText());
    }
  }

  private static void addField(List<String> lines, String indent, String name, JsonNode value) {
    if (value.isContainerNode() && !isPlainList(value)) {
      lines.add(indent + name + ":");
      add(lines, indent + INDENT, value);
    } else {
      lines.add(indent + name + ": " + inline(value));
    }
  }

  private static void addEntry(List<String> lines, String indent, JsonNode entry) {
    boolean isFlat = children(entry).stream().noneMatch(JsonNode::isContainerNode);
    if (isFlat) {
      lines.add(indent + inline(entry));
    } else {
      lines.add(indent + "-");
      add(lines, indent + INDENT, entry);
    }
  }

  private static boolean isPlainList(JsonNode node) {
    return node.isArray() && children(node).stream().noneMatch(JsonNode::isContainerNode);
  }

  private static String inline(JsonNode node) {
    if (node.isObject())
      return node.properties().stream()
          .map(each -> each.getKey() + " " + each.getValue().asText())
          .collect(Collectors.joining(", "));
    if (node.isArray())
      return children(node).stream().map(JsonNode::asText).collect(Collectors.joining(", "));
    return node.asText();
  }

  private static List<JsonNode> children(JsonNode node) {
    return StreamSupport.stream(node.spliterator(), false).toList();
  }
}
